package main

import (
	"bufio"
	"fmt"
	"net"
	"testing"
)

// acknowledged sends the lines over one connection, and returns the filters that were kept.
func acknowledged(token string, lines ...string) [][]string {
	client, server := net.Pipe()
	defer client.Close()
	wanted := &filterSet{}
	go serve(server, token, wanted, make(chan int, 2))
	answers := bufio.NewScanner(client)
	for _, line := range lines {
		if _, err := fmt.Fprintln(client, line); err != nil || !answers.Scan() {
			break
		}
	}
	return wanted.all()
}

func TestOnlyAConnectionThatBeginsWithTheTokenAddsFilters(t *testing.T) {
	if got := acknowledged("session=1f", "label=a", "label=session=1f"); len(got) != 0 {
		t.Errorf("without the token, kept %q; want nothing", got)
	}
	if got := acknowledged("session=1f", "label=a&label=session=1f", "label=b"); len(got) != 2 {
		t.Errorf("with the token, kept %q; want both filters", got)
	}
}
