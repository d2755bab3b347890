package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const stopTimeout = 5 * time.Second

func shell(script string, arguments ...string) error {
	output, err := exec.Command("sh", append([]string{"-ec", script, "fake-csi"}, arguments...)...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w: %s", err, output)
	}
	return nil
}

// copyOnce copies a directory, unless an earlier call has done so.
func copyOnce(from, to string) error {
	return shell(`[ ! -e "$2" ] || exit 0; rm -rf "$2.new"; cp -a "$1" "$2.new"; mv "$2.new" "$2"`, from, to)
}

// stopUsers stops all processes of the containers that have mounted a volume, so that a copy is of one moment, like a real snapshot.
func stopUsers(volume string) (resume func()) {
	stopped := map[int]bool{}
	start := time.Now()
	// A process can fork before its signal arrives, so look again until there is no new one.
	for known := -1; known < len(stopped); {
		known = len(stopped)
		processes, _ := filepath.Glob("/proc/[0-9]*")
		for _, process := range processes {
			pid, _ := strconv.Atoi(filepath.Base(process))
			if stopped[pid] || !uses(process, volume) {
				continue
			}
			stopped[pid] = true
			_ = syscall.Kill(pid, syscall.SIGSTOP)
			// The limit is for a parent in vfork, which waits for its stopped child, and writes nothing.
			for runs(process) && time.Since(start) < stopTimeout {
				time.Sleep(time.Millisecond)
			}
		}
	}
	return func() {
		for pid := range stopped {
			_ = syscall.Kill(pid, syscall.SIGCONT)
		}
	}
}

// uses reads the root and the mount point of each mount. Source: proc_pid_mountinfo(5).
func uses(process, volume string) bool {
	mounts, _ := os.ReadFile(process + "/mountinfo")
	for line := range strings.Lines(string(mounts)) {
		fields := strings.Fields(line)
		// All processes of the node see the kubelet's own mount.
		if strings.HasSuffix(fields[3], "/volumes/"+volume) && !strings.Contains(fields[4], "/var/lib/kubelet/") {
			return true
		}
	}
	return false
}

var running = regexp.MustCompile(`(?m)^State:\s+[RSD]`)

// A frozen process gets no signal until it is thawed, so waiting for it would use up the pause.
var frozen = regexp.MustCompile(`refrigerator|do_freezer_trap`)

func runs(process string) bool {
	status, _ := os.ReadFile(process + "/status")
	waitsIn, _ := os.ReadFile(process + "/wchan")
	return running.Match(status) && !frozen.Match(waitsIn)
}
