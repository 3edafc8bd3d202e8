// Command health prints how GitOps tools judge a RedisReplicaSet. The tests use it.
//
//	kubectl get rrs orders -o json | health ../argocd-cm.yaml
//
// The output is the status by kstatus, which Flux uses, and the status by the Lua check, such as "Current Healthy".
package main

import (
	"fmt"
	"io"
	"log"
	"os"

	lua "github.com/yuin/gopher-lua"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/yaml"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: health CONFIGMAP < OBJECT")
	}
	if err := judge(os.Args[1], os.Stdin); err != nil {
		log.Fatal(err)
	}
}

func judge(configMapPath string, input io.Reader) error {
	text, err := io.ReadAll(input)
	if err != nil {
		return err
	}
	var object unstructured.Unstructured
	if err := object.UnmarshalJSON(text); err != nil {
		return err
	}
	byKstatus, err := status.Compute(&object)
	if err != nil {
		return err
	}
	script, err := scriptFor(&object, configMapPath)
	if err != nil {
		return err
	}
	byArgo, err := run(script, &object)
	if err != nil {
		return err
	}
	fmt.Println(byKstatus.Status, byArgo)
	return nil
}

// scriptFor looks the check up by the object's group and kind, as Argo CD does.
func scriptFor(object *unstructured.Unstructured, configMapPath string) (string, error) {
	text, err := os.ReadFile(configMapPath)
	if err != nil {
		return "", err
	}
	var configMap struct{ Data map[string]string }
	if err := yaml.Unmarshal(text, &configMap); err != nil {
		return "", err
	}
	key := "resource.customizations.health." + object.GroupVersionKind().Group + "_" + object.GetKind()
	script, found := configMap.Data[key]
	if !found {
		return "", fmt.Errorf("%s has no key %s", configMapPath, key)
	}
	return script, nil
}

// run executes the script with the base library alone, because Argo CD disables the standard libraries by default.
func run(script string, object *unstructured.Unstructured) (string, error) {
	state := lua.NewState(lua.Options{SkipOpenLibs: true})
	defer state.Close()
	lua.OpenBase(state)
	state.SetGlobal("obj", toLua(state, object.Object))
	if err := state.DoString(script); err != nil {
		return "", err
	}
	return state.GetField(state.Get(-1), "status").String(), nil
}

func toLua(state *lua.LState, value any) lua.LValue {
	switch typed := value.(type) {
	case bool:
		return lua.LBool(typed)
	case int64:
		return lua.LNumber(typed)
	case float64:
		return lua.LNumber(typed)
	case string:
		return lua.LString(typed)
	case []any:
		table := state.NewTable()
		for _, item := range typed {
			table.Append(toLua(state, item))
		}
		return table
	case map[string]any:
		table := state.NewTable()
		for key, item := range typed {
			table.RawSetString(key, toLua(state, item))
		}
		return table
	}
	return lua.LNil
}
