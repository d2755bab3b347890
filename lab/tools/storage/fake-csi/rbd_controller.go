package main

import (
	"cmp"
	"context"
	"os"
	"strconv"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// rbdDriver keeps each volume and each snapshot in an image of Ceph's pool "rbd". Its directory has the attachments.
type rbdDriver struct {
	*driver
	monitor string
}

func (d rbdDriver) ControllerGetCapabilities(context.Context, *csi.ControllerGetCapabilitiesRequest) (*csi.ControllerGetCapabilitiesResponse, error) {
	return controllerCapabilities(csi.ControllerServiceCapability_RPC_PUBLISH_UNPUBLISH_VOLUME, csi.ControllerServiceCapability_RPC_CLONE_VOLUME), nil
}

// cloneImage does not flush or freeze a file system, so the clone is as after a power failure.
func cloneImage(from, to string) error {
	return shell(`rbd ls | grep -qx "$2" || { rbd snap create "$1@$$" && rbd clone "$1@$$" "$2" && rbd snap rm "$1@$$"; }`, from, to)
}

func deleteImage(name string) error {
	return shell(`images=$(rbd ls); ! echo "$images" | grep -qx "$1" || rbd rm "$1"`, name)
}

func (d rbdDriver) CreateVolume(_ context.Context, request *csi.CreateVolumeRequest) (*csi.CreateVolumeResponse, error) {
	content := request.GetVolumeContentSource()
	if source := cmp.Or(content.GetSnapshot().GetSnapshotId(), content.GetVolume().GetVolumeId()); source != "" {
		return d.created(request), cloneImage(source, request.Name)
	}
	size := strconv.FormatInt(request.GetCapacityRange().GetRequiredBytes(), 10)
	return d.created(request), shell(`rbd ls | grep -qx "$1" || rbd create --size "$2B" "$1"`, request.Name, size)
}

func (d rbdDriver) DeleteVolume(_ context.Context, request *csi.DeleteVolumeRequest) (*csi.DeleteVolumeResponse, error) {
	return &csi.DeleteVolumeResponse{}, deleteImage(request.VolumeId)
}

func (d rbdDriver) CreateSnapshot(_ context.Context, request *csi.CreateSnapshotRequest) (*csi.CreateSnapshotResponse, error) {
	return taken(request), cloneImage(request.SourceVolumeId, request.Name)
}

func (d rbdDriver) DeleteSnapshot(_ context.Context, request *csi.DeleteSnapshotRequest) (*csi.DeleteSnapshotResponse, error) {
	return &csi.DeleteSnapshotResponse{}, deleteImage(request.SnapshotId)
}

func (d rbdDriver) ControllerPublishVolume(_ context.Context, request *csi.ControllerPublishVolumeRequest) (*csi.ControllerPublishVolumeResponse, error) {
	attachment := d.volume(request.VolumeId)
	if node, err := os.ReadFile(attachment); err == nil && string(node) != request.NodeId {
		return nil, status.Errorf(codes.FailedPrecondition, "the volume is attached to %s", node)
	}
	if err := shell(`rbd info "$1"`, request.VolumeId); err != nil {
		return nil, status.Error(codes.NotFound, err.Error())
	}
	return &csi.ControllerPublishVolumeResponse{}, os.WriteFile(attachment, []byte(request.NodeId), 0o600)
}

func (d rbdDriver) ControllerUnpublishVolume(_ context.Context, request *csi.ControllerUnpublishVolumeRequest) (*csi.ControllerUnpublishVolumeResponse, error) {
	return &csi.ControllerUnpublishVolumeResponse{}, shell(`! grep -sqx "$2" "$1" || rm "$1"`, d.volume(request.VolumeId), request.NodeId)
}
