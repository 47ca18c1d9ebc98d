// A peer for ../../msk/msk_sdks_test.py that uses the AWS SDK for Go. Each input line is "OPERATION JSON", with URL-encoded JSON.
// With the arguments "signer|franz-go BROKERS CA_FILE", it logs in with IAM and lists the topics instead.
package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"reflect"
	"strings"

	"github.com/aws/aws-msk-iam-sasl-signer-go/signer"
	"github.com/aws/aws-sdk-go-v2/config"
	"github.com/aws/aws-sdk-go-v2/service/kafka"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/aws"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
)

func must[T any](value T, err error) T {
	if err != nil {
		fmt.Println("failed", err)
		os.Exit(1)
	}
	return value
}

func listTopics(by, brokers, authority string) {
	encryption := &tls.Config{RootCAs: x509.NewCertPool()}
	encryption.RootCAs.AppendCertsFromPEM(must(os.ReadFile(authority)))
	login := aws.Auth{AccessKey: os.Getenv("AWS_ACCESS_KEY_ID"), SecretKey: os.Getenv("AWS_SECRET_ACCESS_KEY"),
		SessionToken: os.Getenv("AWS_SESSION_TOKEN")}.AsManagedStreamingIAMMechanism()
	if by == "signer" {
		login = oauth.Oauth(func(within context.Context) (oauth.Auth, error) {
			token, _, err := signer.GenerateAuthToken(within, os.Getenv("AWS_REGION"))
			return oauth.Auth{Token: token}, err
		})
	}
	client := must(kgo.NewClient(kgo.SeedBrokers(strings.Split(brokers, ",")...), kgo.DialTLSConfig(encryption), kgo.SASL(login)))
	fmt.Println(must(kadm.NewClient(client).ListTopics(context.Background())).Names())
}

func main() {
	if len(os.Args) == 4 {
		listTopics(os.Args[1], os.Args[2], os.Args[3])
		return
	}
	client := reflect.ValueOf(kafka.NewFromConfig(must(config.LoadDefaultConfig(context.Background()))))
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		name, parameters, _ := strings.Cut(lines.Text(), " ")
		operation := client.MethodByName(name)
		input := reflect.New(operation.Type().In(1).Elem())
		must(0, json.Unmarshal([]byte(must(url.QueryUnescape(parameters))), input.Interface()))
		results := operation.Call([]reflect.Value{reflect.ValueOf(context.Background()), input})
		err, _ := results[1].Interface().(error)
		fmt.Println("ok", url.QueryEscape(string(must(json.Marshal(must(results[0].Interface(), err))))))
	}
}
