# CoreDNS runs on the node itself, not in a pod: its Service has an endpoint by hand.
apiVersion: v1
kind: Service
metadata: {name: kube-dns, namespace: kube-system}
spec:
  clusterIP: @dns_address@
  ports: [{name: dns, port: 53, protocol: UDP}, {name: dns-tcp, port: 53, protocol: TCP}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: kube-dns, namespace: kube-system, labels: {kubernetes.io/service-name: kube-dns}}
addressType: IPv4
ports: [{name: dns, port: 53, protocol: UDP}, {name: dns-tcp, port: 53, protocol: TCP}]
endpoints: [{addresses: [@node_address@], conditions: {ready: true}}]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: standard, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: redisreplicaset.io/folder
volumeBindingMode: WaitForFirstConsumer
reclaimPolicy: Delete
---
# Data nodes get the JVM options and `jit-warm-up no` if their namespace asks, so that a test can run a guide's
# manifests unchanged.
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicy
metadata: {name: java-options}
spec:
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConstraints:
    objectSelector: {matchExpressions: [{key: redisreplicaset.io/set, operator: Exists}]}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  variables:
    - name: options
      expression: namespaceObject.metadata.?annotations[?'test.redisreplicaset.io/java-options'].orValue('')
    - name: warmUp
      expression: namespaceObject.metadata.?annotations[?'test.redisreplicaset.io/jit-warm-up'].orValue('')
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >
          variables.options == '' || object.spec.containers[0].name != 'node' ? [] : [JSONPatch{
            op: 'add',
            path: '/spec/containers/0/env/-',
            value: {'name': 'JAVA_TOOL_OPTIONS', 'value': string(variables.options)}
          }]
    - patchType: JSONPatch
      jsonPatch:
        expression: >
          variables.warmUp != 'no' || object.spec.containers[0].name != 'node' ? [] : [
            JSONPatch{op: 'add', path: '/spec/containers/0/args/-', value: '--jit-warm-up'},
            JSONPatch{op: 'add', path: '/spec/containers/0/args/-', value: 'no'}]
---
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicyBinding
metadata: {name: java-options}
spec: {policyName: java-options}
