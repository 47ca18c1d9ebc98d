// A peer for ../../harness/contract.py that uses a Go client. Usage: go-peers franz-go|sarama|kafka-go ADDRESSES.
package main

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"sync"
)

var errMissing = errors.New("the library has no such thing")

var headerValue = []byte(strings.Repeat("contract", 16))

type client interface {
	produce(topic string, first, count int, codec string, idempotent bool) error
	subscribe(topic, group string, members int, protocol string) error
	read(count int) []string
	leave() error
	transact(topic, id string, rounds int) error
	copy(source, target, group string, count int) error
	create(topic string) error
	alter(topic string) error
	describe(topic string) (partitions int, retention string, err error)
	drop(topic string) error
	adminMethods() []string
	adminSteps(name string) []step
	adminCall(step) (string, error)
}

// seen holds the distinct records that the members of a group have consumed.
type seen struct {
	lock  sync.Mutex
	news  *sync.Cond
	words map[string]bool
}

func (s *seen) reset() {
	s.news = sync.NewCond(&s.lock)
	s.words = map[string]bool{}
}

func (s *seen) add(key, value, header []byte) {
	s.lock.Lock()
	defer s.lock.Unlock()
	s.words[fmt.Sprintf("%s=%s/%s", key, value, header)] = true
	s.news.Broadcast()
}

func (s *seen) read(count int) []string {
	s.lock.Lock()
	defer s.lock.Unlock()
	for len(s.words) < count {
		s.news.Wait()
	}
	var response []string
	for word := range s.words {
		response = append(response, word)
	}
	return response
}

func number(word string) int {
	value, err := strconv.Atoi(word)
	if err != nil {
		panic(err)
	}
	return value
}

func handle(to client, verb string, words []string) ([]string, error) {
	switch verb {
	case "produce":
		return nil, to.produce(words[0], number(words[1]), number(words[2]), words[3], words[4] == "idempotent")
	case "subscribe":
		return nil, to.subscribe(words[0], words[1], number(words[2]), words[3])
	case "read":
		return to.read(number(words[0])), nil
	case "leave":
		return nil, to.leave()
	case "transact":
		return nil, to.transact(words[0], words[1], number(words[2]))
	case "copy":
		return nil, to.copy(words[0], words[1], words[2], number(words[3]))
	case "create":
		return nil, to.create(words[0])
	case "alter":
		return nil, to.alter(words[0])
	case "describe":
		partitions, retention, err := to.describe(words[0])
		return []string{strconv.Itoa(partitions), retention}, err
	case "drop":
		return nil, to.drop(words[0])
	case "admin_methods":
		return to.adminMethods(), nil
	case "admin_steps":
		var methods []string
		for _, one := range to.adminSteps(words[0]) {
			methods = append(methods, one.method)
		}
		return methods, nil
	case "admin_step":
		one := to.adminSteps(words[0])[number(words[1])]
		text, err := to.adminCall(one)
		return append([]string{one.expected}, strings.Fields(text)...), err
	}
	return nil, errMissing
}

func main() {
	brokers := strings.Split(os.Args[2], ",")
	if os.Args[1] == "franz-member" {
		logRebalances(brokers, os.Args[3], os.Args[4])
		return
	}
	var to client = newFranz(brokers)
	switch os.Args[1] {
	case "sarama":
		to = newSarama(brokers)
	case "kafka-go":
		to = newKafkaGo(brokers)
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		words := strings.Fields(lines.Text())
		response, err := handle(to, words[0], words[1:])
		switch {
		case errors.Is(err, errMissing):
			fmt.Println("missing")
		case err != nil:
			fmt.Println("failed", strings.ReplaceAll(err.Error(), "\n", " "))
		default:
			fmt.Println("ok", strings.Join(response, " "))
		}
	}
}
