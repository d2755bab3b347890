apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: fake-rbd.lab.test}
spec: {attachRequired: true, fsGroupPolicy: File}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: rbd-ext4}
provisioner: fake-rbd.lab.test
parameters: {csi.storage.k8s.io/fstype: ext4}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: rbd-xfs}
provisioner: fake-rbd.lab.test
parameters: {csi.storage.k8s.io/fstype: xfs}
---
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshotClass
metadata: {name: fake-rbd}
driver: fake-rbd.lab.test
deletionPolicy: Delete
