package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/container-storage-interface/spec/lib/go/csi"
)

// A container that is just starting has a copy of all mounts for a moment.
const unmapTimeout = 3 * time.Second

// mappedID returns N for an image that is /dev/rbdN, or nothing. Source: Linux, Documentation/ABI/testing/sysfs-bus-rbd.
func mappedID(image string) string {
	names, _ := filepath.Glob("/sys/bus/rbd/devices/*/name")
	for _, file := range names {
		if name, _ := os.ReadFile(file); string(name) == image+"\n" {
			return filepath.Base(filepath.Dir(file))
		}
	}
	return ""
}

func (d rbdDriver) NodeGetCapabilities(context.Context, *csi.NodeGetCapabilitiesRequest) (*csi.NodeGetCapabilitiesResponse, error) {
	stages := &csi.NodeServiceCapability_RPC{Type: csi.NodeServiceCapability_RPC_STAGE_UNSTAGE_VOLUME}
	return &csi.NodeGetCapabilitiesResponse{Capabilities: []*csi.NodeServiceCapability{{Type: &csi.NodeServiceCapability_Rpc{Rpc: stages}}}}, nil
}

func (d rbdDriver) NodeStageVolume(_ context.Context, request *csi.NodeStageVolumeRequest) (*csi.NodeStageVolumeResponse, error) {
	if mappedID(request.VolumeId) == "" {
		if err := os.WriteFile("/sys/bus/rbd/add_single_major", fmt.Appendf(nil, "%s name=admin rbd %s -", d.monitor, request.VolumeId), 0); err != nil {
			return nil, err
		}
	}
	mount := request.VolumeCapability.GetMount()
	if mount == nil {
		return &csi.NodeStageVolumeResponse{}, nil
	}
	// A clone has the UUID of its original, which XFS refuses without nouuid.
	return &csi.NodeStageVolumeResponse{}, shell(`
		! mountpoint -q "$2" || exit 0
		blkid -p "$1" || "mkfs.$3" -q "$1"
		if [ "$3" = xfs ]; then mount -t xfs -o nouuid "$1" "$2"; else mount -t "$3" "$1" "$2"; fi`,
		"/dev/rbd"+mappedID(request.VolumeId), request.StagingTargetPath, cmp.Or(mount.FsType, "ext4"))
}

// NodeUnstageVolume notes in the file "held" if a device is in use after all its mounts are gone. Other storage would be detached then.
func (d rbdDriver) NodeUnstageVolume(_ context.Context, request *csi.NodeUnstageVolumeRequest) (*csi.NodeUnstageVolumeResponse, error) {
	if err := shell(`! mountpoint -q "$1" || umount "$1"`, request.StagingTargetPath); err != nil {
		return nil, err
	}
	id := mappedID(request.VolumeId)
	for start := time.Now(); id != ""; time.Sleep(100 * time.Millisecond) {
		isLast := time.Since(start) > unmapTimeout
		if err := os.WriteFile("/sys/bus/rbd/remove_single_major", []byte(id), 0); err == nil {
			break
		} else if isLast {
			return nil, cmp.Or(shell(`echo "$1" >>"$2/held"`, request.VolumeId, d.directory), err)
		}
	}
	return &csi.NodeUnstageVolumeResponse{}, nil
}

func (d rbdDriver) NodePublishVolume(_ context.Context, request *csi.NodePublishVolumeRequest) (*csi.NodePublishVolumeResponse, error) {
	if request.VolumeCapability.GetBlock() != nil {
		return publish("/dev/rbd"+mappedID(request.VolumeId), request)
	}
	if err := shell(`mountpoint "$1"`, request.StagingTargetPath); err != nil {
		return nil, err
	}
	return publish(request.StagingTargetPath, request)
}
