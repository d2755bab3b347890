package main

import (
	"context"
	"os"

	"github.com/container-storage-interface/spec/lib/go/csi"
)

func (d *driver) NodeGetInfo(context.Context, *csi.NodeGetInfoRequest) (*csi.NodeGetInfoResponse, error) {
	return &csi.NodeGetInfoResponse{NodeId: d.node, AccessibleTopology: d.topology()}, nil
}

func (d *driver) NodeGetCapabilities(context.Context, *csi.NodeGetCapabilitiesRequest) (*csi.NodeGetCapabilitiesResponse, error) {
	return &csi.NodeGetCapabilitiesResponse{}, nil
}

func (d *driver) NodePublishVolume(_ context.Context, request *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	return publish(d.volume(request.VolumeId), request)
}

// publish binds a directory or a device.
func publish(source string, request *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	options := "bind"
	if request.Readonly {
		options += ",ro"
	}
	return &csi.NodePublishVolumeResponse{},
		shell(`! mountpoint -q "$2" || exit 0; if [ -b "$1" ]; then touch "$2"; else mkdir -p "$2"; fi; mount -o "$3" "$1" "$2"`, source, request.TargetPath, options)
}

func (d *driver) NodeUnpublishVolume(_ context.Context, request *csi.NodeUnpublishVolumeRequest) (*csi.NodeUnpublishVolumeResponse, error) {
	if _, err := os.Stat(request.TargetPath); os.IsNotExist(err) {
		return &csi.NodeUnpublishVolumeResponse{}, nil
	}
	return &csi.NodeUnpublishVolumeResponse{}, shell(`if mountpoint -q "$1"; then umount "$1"; fi; rm -d "$1"`, request.TargetPath)
}
