// Command rook runs one part of Rook's operator: the controller that manages the PodDisruptionBudgets of the OSDs.
// It uses the cluster of KUBECONFIG and the program `ceph` of PATH.
package main

import (
	"log"
	"os"

	cephv1 "github.com/rook/rook/pkg/apis/ceph.rook.io/v1"
	"github.com/rook/rook/pkg/clusterd"
	"github.com/rook/rook/pkg/operator/ceph/disruption/clusterdisruption"
	"github.com/rook/rook/pkg/operator/ceph/disruption/controllerconfig"
	"github.com/rook/rook/pkg/util/exec"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/klog/v2"
	ctrl "sigs.k8s.io/controller-runtime"
	metrics "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

func main() {
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

func run() error {
	ctrl.SetLogger(klog.Background())
	if err := cephv1.AddToScheme(scheme.Scheme); err != nil {
		return err
	}
	manager, err := ctrl.NewManager(ctrl.GetConfigOrDie(), ctrl.Options{Metrics: metrics.Options{BindAddress: "0"}})
	if err != nil {
		return err
	}
	ctx := ctrl.SetupSignalHandler()
	ceph := &clusterd.Context{Executor: &exec.CommandExecutor{}, ConfigDir: os.TempDir()}
	if err := clusterdisruption.Add(manager, &controllerconfig.Context{ClusterdContext: ceph, OpManagerContext: ctx}); err != nil {
		return err
	}
	return manager.Start(ctx)
}
