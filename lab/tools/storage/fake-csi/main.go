// Command fake-csi is a minimal CSI driver behind the real sidecars. A volume is a directory on one node, and a snapshot is a copy.
// With the address of a Ceph monitor, a volume is an RBD image that is attached to one node at a time.
//
// Usage: fake-csi SOCKET DIRECTORY NODE [MONITOR]
package main

import (
	"context"
	"log"
	"net"
	"os"
	"path/filepath"
	"sync"

	"github.com/container-storage-interface/spec/lib/go/csi"
	"google.golang.org/grpc"
)

type driver struct {
	csi.UnimplementedIdentityServer
	csi.UnimplementedControllerServer
	csi.UnimplementedNodeServer
	directory string
	node      string
	name      string
	// The nodes that have these labels can use its volumes.
	segments map[string]string
}

func main() {
	socket := os.Args[1]
	d := &driver{directory: os.Args[2], node: os.Args[3], name: "fake-csi.lab.test"}
	d.segments = map[string]string{d.name + "/node": d.node}
	var storage interface {
		csi.ControllerServer
		csi.NodeServer
	} = d
	if len(os.Args) > 4 {
		d.name = "fake-rbd.lab.test"
		d.segments = map[string]string{d.name + "/client": "true"}
		storage = rbdDriver{d, os.Args[4]}
	}
	for _, directory := range []string{filepath.Dir(socket), d.volume(""), d.snapshot("")} {
		if err := os.MkdirAll(directory, 0o700); err != nil {
			log.Fatal(err)
		}
	}
	_ = os.Remove(socket)
	listener, err := net.Listen("unix", socket)
	if err != nil {
		log.Fatal(err)
	}
	// One call at a time, because the sidecars repeat a call that takes long.
	var busy sync.Mutex
	server := grpc.NewServer(grpc.UnaryInterceptor(
		func(ctx context.Context, request any, _ *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
			busy.Lock()
			defer busy.Unlock()
			return handle(ctx, request)
		}))
	csi.RegisterIdentityServer(server, d)
	csi.RegisterControllerServer(server, storage)
	csi.RegisterNodeServer(server, storage)
	log.Fatal(server.Serve(listener))
}

func (d *driver) volume(id string) string {
	return filepath.Join(d.directory, "volumes", id)
}

func (d *driver) snapshot(id string) string {
	return filepath.Join(d.directory, "snapshots", id)
}

func (d *driver) topology() *csi.Topology {
	return &csi.Topology{Segments: d.segments}
}

func (d *driver) GetPluginInfo(context.Context, *csi.GetPluginInfoRequest) (*csi.GetPluginInfoResponse, error) {
	return &csi.GetPluginInfoResponse{Name: d.name, VendorVersion: "1"}, nil
}

func (d *driver) Probe(context.Context, *csi.ProbeRequest) (*csi.ProbeResponse, error) {
	return &csi.ProbeResponse{}, nil
}

func (d *driver) GetPluginCapabilities(context.Context, *csi.GetPluginCapabilitiesRequest) (*csi.GetPluginCapabilitiesResponse, error) {
	response := &csi.GetPluginCapabilitiesResponse{}
	for _, service := range []csi.PluginCapability_Service_Type{
		csi.PluginCapability_Service_CONTROLLER_SERVICE,
		csi.PluginCapability_Service_VOLUME_ACCESSIBILITY_CONSTRAINTS,
	} {
		response.Capabilities = append(response.Capabilities, &csi.PluginCapability{
			Type: &csi.PluginCapability_Service_{Service: &csi.PluginCapability_Service{Type: service}},
		})
	}
	return response, nil
}
