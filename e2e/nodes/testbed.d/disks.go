// Command disks is the node half of a CSI driver for the testbed. A disk is a directory that all nodes see.
//
// Usage: disks NODE
//
// The driver runs beside the cluster, and so survives the reboots of its node. It speaks only as much gRPC as the kubelet needs.
package main

import (
	"encoding/binary"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path"
)

const (
	state = "/run/testbed"
	// The path of the socket below the node's /var.
	socket = "/lib/kubelet/plugins_registry/disks.sock"
	// A gRPC message follows one byte of flags and four bytes of length.
	prefixLength = 5
	// The protobuf wire type of strings and nested messages.
	lengthDelimited = 2

	publish   = `mkdir -p "$1" "$2"; mountpoint -q "$2" || mount --bind "$1" "$2"`
	unpublish = `if mountpoint -q "$1"; then umount "$1"; fi; test ! -e "$1" || rmdir "$1"`
)

// encode returns a gRPC message whose fields 1, 2, … are these strings.
func encode(texts []string) []byte {
	message := make([]byte, prefixLength)
	for index, text := range texts {
		message = append(message, byte((index+1)<<3|lengthDelimited))
		message = binary.AppendUvarint(message, uint64(len(text)))
		message = append(message, text...)
	}
	binary.BigEndian.PutUint32(message[1:], uint32(len(message)-prefixLength))
	return message
}

// decode returns the strings of a gRPC message by their field numbers. All other fields of the kubelet's requests are varints.
func decode(message []byte) map[uint64]string {
	fields := map[uint64]string{}
	for rest := message[prefixLength:]; len(rest) > 0; {
		key, keySize := binary.Uvarint(rest)
		number, numberSize := binary.Uvarint(rest[keySize:])
		rest = rest[keySize+numberSize:]
		if key&7 == lengthDelimited {
			fields[key>>3] = string(rest[:number])
			rest = rest[number:]
		}
	}
	return fields
}

type driver struct{ node string }

// run runs a shell script on the node.
func (d driver) run(script string, arguments ...string) error {
	command := exec.Command("testbed", "exec", d.node, "sh", "-ec", script, "sh")
	command.Args = append(command.Args, arguments...)
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("%w: %s", err, output)
	}
	return nil
}

// answer returns the fields of the response. An empty response says that the driver has no optional capability.
func (d driver) answer(request *http.Request) ([]string, error) {
	message, err := io.ReadAll(request.Body)
	if err != nil {
		return nil, err
	}
	fields := decode(message)
	switch path.Base(request.URL.Path) {
	case "GetInfo":
		return []string{"CSIPlugin", "disks.example.com", "/var" + socket, "1.0.0"}, nil
	case "NodeGetInfo":
		return []string{d.node}, nil
	case "NodePublishVolume":
		volume, target := fields[1], fields[4]
		return nil, d.run(publish, path.Join(state, "disks", volume), target)
	case "NodeUnpublishVolume":
		target := fields[2]
		return nil, d.run(unpublish, target)
	}
	return nil, nil
}

func (d driver) ServeHTTP(response http.ResponseWriter, request *http.Request) {
	fields, err := d.answer(request)
	if err != nil {
		log.Printf("%s: %s: %v", d.node, request.URL.Path, err)
		http.Error(response, err.Error(), http.StatusServiceUnavailable)
		return
	}
	response.Header().Set("Content-Type", "application/grpc")
	response.Header().Set("Trailer", "Grpc-Status")
	if _, err := response.Write(encode(fields)); err != nil {
		log.Print(err)
	}
	response.Header().Set("Grpc-Status", "0")
}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: disks NODE")
	}
	node := os.Args[1]
	listener, err := net.Listen("unix", path.Join(state, node, socket))
	if err != nil {
		log.Fatal(err)
	}
	server := http.Server{Handler: driver{node}, Protocols: new(http.Protocols)}
	server.Protocols.SetUnencryptedHTTP2(true)
	log.Fatal(server.Serve(listener))
}
