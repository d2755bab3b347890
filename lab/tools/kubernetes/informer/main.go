// Keeps objects in mind as every controller does, with informers of client-go, and counts what they ask an API server for.
//
// Usage: KUBECONFIG=FILE informer SPEED DURATION NAMESPACE
//
// Time passes SPEED times as quickly: the server is asked to end watches after that part of the usual 5 to 10 minutes. After DURATION it
// prints how many objects each informer has, how many lists and watches there were, and how many errors.
package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
)

// An informer takes a watch that ends within a second for an error.
const shortest = 2

var lists, watches, errors atomic.Int64

type clock struct {
	next  http.RoundTripper
	speed int
}

func (c clock) RoundTrip(request *http.Request) (*http.Response, error) {
	query := request.URL.Query()
	if query.Get("watch") != "true" || query.Get("sendInitialEvents") == "true" {
		lists.Add(1)
	} else {
		watches.Add(1)
	}
	if seconds, err := strconv.Atoi(query.Get("timeoutSeconds")); err == nil {
		query.Set("timeoutSeconds", strconv.Itoa(max(shortest, seconds/c.speed)))
		request = request.Clone(request.Context())
		request.URL.RawQuery = query.Encode()
	}
	return c.next.RoundTrip(request)
}

func orExit[T any](value T, err error) T {
	if err != nil {
		fmt.Fprintln(os.Stderr, "informer:", err)
		os.Exit(1)
	}
	return value
}

// coreClient decodes typed objects of the core group and prefers protobuf, as the generated client does.
func coreClient(config rest.Config) rest.Interface {
	scheme := runtime.NewScheme()
	orExit(scheme, corev1.AddToScheme(scheme))
	config.APIPath = "/api"
	config.GroupVersion = &corev1.SchemeGroupVersion
	config.NegotiatedSerializer = serializer.NewCodecFactory(scheme).WithoutConversion()
	config.AcceptContentTypes = runtime.ContentTypeProtobuf + "," + runtime.ContentTypeJSON
	return orExit(rest.RESTClientFor(&config))
}

func listWatch[L runtime.Object](
	list func(context.Context, metav1.ListOptions) (L, error),
	follow func(context.Context, metav1.ListOptions) (watch.Interface, error),
) *cache.ListWatch {
	return &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			return list(ctx, options)
		},
		WatchFuncWithContext: follow,
	}
}

func main() {
	speed := orExit(strconv.Atoi(os.Args[1]))
	duration := orExit(time.ParseDuration(os.Args[2]))
	namespace := os.Args[3]
	config := orExit(clientcmd.BuildConfigFromFlags("", os.Getenv("KUBECONFIG")))
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return clock{next, speed} })

	// The informer factories would do the same, but they import every API group, which doubles the build time.
	deployments := orExit(dynamic.NewForConfig(config)).
		Resource(schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}).Namespace(namespace)
	secrets := orExit(metadata.NewForConfig(config)).
		Resource(schema.GroupVersionResource{Version: "v1", Resource: "secrets"}).Namespace(namespace)
	configMaps := cache.NewListWatchFromClient(coreClient(*config), "configmaps", namespace, fields.Everything())
	all := map[string]cache.SharedIndexInformer{
		"configmaps":  cache.NewSharedIndexInformer(configMaps, &corev1.ConfigMap{}, 0, nil),
		"deployments": cache.NewSharedIndexInformer(listWatch(deployments.List, deployments.Watch), &unstructured.Unstructured{}, 0, nil),
		"secrets":     cache.NewSharedIndexInformer(listWatch(secrets.List, secrets.Watch), &metav1.PartialObjectMetadata{}, 0, nil),
	}

	end, cancel := context.WithTimeout(context.Background(), duration)
	defer cancel()
	for _, informer := range all {
		if err := informer.SetWatchErrorHandler(func(_ *cache.Reflector, err error) {
			if end.Err() == nil {
				fmt.Fprintln(os.Stderr, "informer:", err)
				errors.Add(1)
			}
		}); err != nil {
			panic(err)
		}
		go informer.Run(end.Done())
	}
	<-end.Done()
	var ready []string
	for name, informer := range all {
		if informer.HasSynced() {
			ready = append(ready, fmt.Sprintf("%s %d", name, len(informer.GetStore().ListKeys())))
		}
	}
	fmt.Println(strings.Join(append(ready,
		fmt.Sprintf("lists %d", lists.Load()),
		fmt.Sprintf("watches %d", watches.Load()),
		fmt.Sprintf("errors %d", errors.Load())), "\n"))
}
