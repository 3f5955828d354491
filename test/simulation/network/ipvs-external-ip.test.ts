import { expect, test } from 'vitest'
import { adminShell } from '../support/admin-shell.ts'
import { bootedLab } from '../support/simulated-lab.ts'

test("only in IPVS mode, a node's address as an external IP gets a note", async () => {
  const lab = await bootedLab({ workers: 1, freeze: false })
  const { ok } = adminShell(() => lab)
  const places = () =>
    lab.cluster.kernel.notes
      .list()
      .entries.flatMap(({ places }) => places)
      .filter((place) => place.startsWith('Service'))
  await ok(`kubectl create deployment web --image=nginx
    node=$(kubectl get node worker-1 -o jsonpath='{.status.addresses[0].address}')
    kubectl expose deployment web --name=taken --port=80 --external-ip=$node
    kubectl expose deployment web --name=free --port=80 --external-ip=192.168.64.222; sleep 5`)
  expect(places()).toEqual([])
  await ok(`k() { kubectl -n kube-system "$@"; }
    k get configmap kube-proxy -o yaml | sed 's/ mode: .*/ mode: ipvs/' | k replace -f -
    k delete pod -l k8s-app=kube-proxy; sleep 20`)
  expect(places()).toEqual(['Service default/taken'])
})
