import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { builtInLesson } from '../format/catalogue.ts'
import { domains, topicTitles, type Topic } from './curriculum.ts'

/** For each competency, the lessons that practise it, and the work that their solutions must contain. */
const practice: Readonly<Record<Exclude<Topic, `cks/${string}`>, Readonly<Record<string, RegExp>>>> = {
  'cka/rbac': { 'tasks/user-access': /create rolebinding/, 'repairs/role-rules': /deployments\/scale/ },
  'cka/infrastructure': { 'tasks/kubeadm-install': /ip_forward/ },
  'cka/kubeadm': { 'tasks/kubeadm-install': /kubeadm init/ },
  'cka/lifecycle': {
    'tasks/kubeadm-upgrade': /kubeadm upgrade apply/,
    'tasks/etcd-backup': /snapshot restore/,
    'repairs/expired-certificate': /certs renew/,
  },
  'cka/ha': { 'tasks/ha-control-plane': /--control-plane --certificate-key/, 'tasks/etcd-member': /member add/ },
  'cka/helm-kustomize': { 'tasks/helm-release': /helm install/, 'tasks/kustomize-overlay': /apply -k/ },
  'cka/interfaces': {
    'tasks/kubeadm-install': /flannel/,
    'tasks/dynamic-volume': /disk\.csi/,
    'repairs/node-maintenance': /containerd/,
  },
  'cka/crds': {
    'tasks/custom-resource': /kind: CustomResourceDefinition/,
    'tasks/operator': /kind: Issuer/,
    'tasks/crd-versions': /deprecated/,
  },
  'cka/rollouts': { 'tasks/rolling-update': /rollout undo/ },
  'cka/configuration': { 'tasks/configure-app': /create configmap.*create secret/s },
  'cka/autoscaling': { 'tasks/autoscale': /kubectl autoscale/ },
  'cka/self-healing': {
    'tasks/health-probes': /livenessProbe/,
    'tasks/workload-kinds': /volumeClaimTemplates/,
    'tasks/disruption-budget': /create poddisruptionbudget/,
  },
  'cka/scheduling': {
    'tasks/namespace-quota': /defaultRequest/,
    'tasks/dedicated-node': /tolerations/,
    'tasks/affinity': /podAntiAffinity/,
    'tasks/topology-spread': /maxSkew/,
    'tasks/priority-class': /priorityClassName/,
  },
  'cka/pod-network': { 'tasks/isolate-pods': /namespaceSelector/ },
  'cka/network-policies': { 'tasks/isolate-pods': /kind: NetworkPolicy/ },
  'cka/services': {
    'tasks/labels-selectors': /kubectl expose/,
    'tasks/expose-deployment': /node-?[pP]ort/,
    'tour/09-cloud': /type=LoadBalancer/,
  },
  'cka/gateway': {
    'tasks/gateway-routes': /kind: HTTPRoute/,
    'tasks/migrate-to-gateway': /kind: HTTPRoute/,
    'tasks/gateway-https': /RequestRedirect/,
    'tasks/reference-grant': /kind: ReferenceGrant/,
  },
  'cka/ingress': { 'tasks/ingress-routes': /create ingress/ },
  'cka/coredns': { 'tasks/custom-dns': /Corefile/ },
  'cka/storage-classes': {
    'tasks/dynamic-volume': /kind: StorageClass/,
    'tasks/volume-snapshot': /kind: VolumeSnapshot/,
  },
  'cka/volume-types': { 'tasks/static-volume': /accessModes.*ReclaimPolicy/s },
  'cka/persistent-volumes': {
    'tasks/static-volume': /kind: PersistentVolumeClaim/,
    'repairs/released-volume': /claimRef/,
  },
  'cka/debug-nodes': {
    'repairs/kubelet-config': /restart kubelet/,
    'repairs/node-maintenance': /containerd/,
    'tasks/node-pressure': /systemReserved/,
  },
  'cka/debug-components': {
    'repairs/api-server': /kube-apiserver\.yaml/,
    'repairs/scheduler': /kube-scheduler\.yaml/,
    'tasks/admission-webhook': /caBundle/,
  },
  'cka/resource-usage': { 'tasks/inspect-workloads': /kubectl top/ },
  'cka/logs': { 'tasks/inspect-workloads': /kubectl logs.*--previous/s },
  'cka/debug-network': { 'repairs/target-port': /targetPort/, 'repairs/coredns': /configmap coredns/ },
  'ckad/images': { 'tasks/build-image': /docker build/, 'tasks/private-registry': /docker login/ },
  'ckad/workloads': {
    'tasks/workload-kinds': /DaemonSet.*volumeClaimTemplates.*backoffLimit/s,
    'tasks/scheduled-job': /create cronjob/,
    'tasks/job-failures': /podFailurePolicy/,
    'tasks/indexed-job': /Indexed/,
  },
  'ckad/multi-container': { 'tasks/log-sidecar': /initContainers/ },
  'ckad/volumes': { 'tasks/static-volume': /persistentVolumeClaim/, 'tasks/log-sidecar': /emptyDir/ },
  'ckad/strategies': { 'tasks/canary-release': /scale deployment.*set selector/s },
  'ckad/rollouts': { 'tasks/rolling-update': /maxSurge.*set image/s },
  'ckad/helm': {
    'tasks/helm-release': /helm install.*helm upgrade.*rollback/s,
    'tasks/helm-chart': /helm package/,
    'repairs/helm-upgrade': /rollback/,
  },
  'ckad/kustomize': { 'tasks/kustomize-overlay': /kustomization\.yaml/ },
  'ckad/deprecations': { 'tasks/removed-apis': /v1beta1/ },
  'ckad/probes': { 'tasks/health-probes': /readinessProbe/, 'repairs/slow-start': /startupProbe/ },
  'ckad/monitoring': { 'tasks/inspect-workloads': /kubectl top/ },
  'ckad/logs': { 'tasks/first-pod': /kubectl logs/, 'tasks/inspect-workloads': /--previous/ },
  'ckad/debugging': {
    'tasks/inspect-workloads': /--previous/,
    'tasks/labels-selectors': /kubectl label/,
    'tasks/debug-containers': /kubectl debug/,
  },
  'ckad/crds': {
    'tasks/custom-resource': /kind: Backup/,
    'tasks/operator': /kind: Certificate/,
    'tasks/crd-versions': /deprecated/,
  },
  'ckad/access': { 'tasks/user-access': /certificate approve.*create role/s, 'tasks/restricted-pod': /pod-security/ },
  'ckad/quotas': { 'tasks/namespace-quota': /create quota.*defaultRequest/s },
  'ckad/resources': {
    'repairs/cpu-requests': /--requests/,
    'repairs/memory-limit': /--limits/,
    'tasks/qos-classes': /requests/,
    'tasks/resize-pod': /subresource=resize/,
  },
  'ckad/configmaps': { 'tasks/configure-app': /create configmap/ },
  'ckad/secrets': {
    'tasks/configure-app': /create secret generic/,
    'tasks/private-registry': /create secret docker-registry/,
  },
  'ckad/service-accounts': { 'tasks/service-account': /create serviceaccount/ },
  'ckad/security': { 'tasks/restricted-pod': /securityContext.*capabilities/s },
  'ckad/network-policies': { 'tasks/isolate-pods': /kind: NetworkPolicy/ },
  'ckad/services': {
    'tasks/expose-deployment': /create service|kubectl expose/,
    'repairs/service-selector': /selector/,
  },
  'ckad/ingress': { 'tasks/ingress-routes': /create ingress/ },
}

const examTopics = domains.flatMap(({ topics }) => Object.keys(topics) as (keyof typeof practice)[])

test.each(examTopics)('%s is done in a checked step, not only tagged', (topic) => {
  const lessons = Object.keys(practice[topic]).map((id) => builtInLesson(id))
  expect(lessons.filter(({ kind }) => kind === 'task' || kind === 'repair')).not.toEqual([])
  for (const { id, kind, topics, steps } of lessons) {
    if (kind !== 'tour') expect(topics, id).toContain(topic)
    const solutions = steps.flatMap(({ verify, solution }) => (verify && solution) ?? []).join('\n')
    expect(solutions.replace(/^\s*#.*/gm, ''), id).toMatch(practice[topic][id]!)
  }
})

test('docs/lessons.md lists the same lessons for each competency', () => {
  const page = readFileSync(new URL('../../../../docs/lessons.md', import.meta.url), 'utf8')
  const listed = [...page.matchAll(/^\|[^|]*\| ([^|]+) \| (`.*`) \|\r?$/gm)].map(([, title, ids]) => `${title}: ${ids}`)
  const wanted = examTopics.map((topic) => `${topicTitles[topic]}: \`${Object.keys(practice[topic]).join('`, `')}\``)
  expect(listed).toEqual(wanted)
})
