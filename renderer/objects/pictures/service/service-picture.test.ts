import { expect, it } from 'vitest'
import { show, withLab } from '../../../testing/mount.ts'
import { objectOf } from '../../../testing/object-reader.ts'
import ServicePicture from './ServicePicture.vue'

const ports = [
  { name: 'http', port: 80, targetPort: 8080, nodePort: 30_080 },
  { name: 'dns', port: 53, protocol: 'UDP', nodePort: 30_053 },
]
const object = objectOf('Service', 'shop', {
  spec: { type: 'NodePort', clusterIP: '10.96.0.7', selector: { app: 'ngnix' }, ports },
})

it("ties each hop to the chosen port's fields", async () => {
  withLab('standard')
  const view = show(ServicePicture, { props: { object } })
  await expect
    .poll(() => view.get('.verdict').text(), { timeout: 20_000 })
    .toContain('selector app=ngnix matches no pod')
  expect(view.get('.verdict').text()).toContain('Connections to shop:80 are refused')
  expect(view.get('[data-part=load-balancer]').classes()).toContain('unused')
  expect(view.get('[data-part=node-port]').text()).toContain('nodePort: 30080')
  expect(view.get('[data-part=endpoints]').text()).toContain('Not selected: has app=nginx')

  await view.get('[data-part=ports] button:last-child').trigger('click')
  expect(view.get('.verdict').text()).toContain('Datagrams to shop:53/UDP fail')
  expect(view.get('[data-part=cluster-ip] [data-yaml="spec.ports[1].port"]').text()).toBe('port: 53')
  view.unmount()
})
