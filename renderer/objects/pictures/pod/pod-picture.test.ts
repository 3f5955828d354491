import { afterEach, expect, test, vi } from 'vitest'
import { show, withLab } from '../../../testing/mount.ts'
import PodPicture from './PodPicture.vue'

afterEach(() => (document.body.innerHTML = ''))

const object = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', namespace: 'default', uid: 'u' },
  spec: {
    nodeName: 'worker-1',
    initContainers: [{ name: 'migrate', image: 'tools:1', command: ['<b>migrate</b>'] }],
    containers: [{ name: 'web', image: 'nginx', livenessProbe: { tcpSocket: { port: 80 } } }],
  },
}

test('the picture has every part, says what it lacks, and opens the container that is clicked', async () => {
  withLab()
  const picture = show(PodPicture, { props: { object } })
  await vi.waitFor(() => expect(picture.text()).toContain('drawn from the Pod object alone'))
  expect(picture.find('.drawing [data-part=explanation]').exists()).toBe(true)
  const parts = picture.findAll('.drawing [data-part]:not([data-part=explanation])')
  expect(parts.map((part) => part.attributes('data-part'))).toEqual([
    'containers',
    'termination',
    'image',
    'command',
    'resources',
    'environment',
    'mounts',
    'runs',
    'probes',
  ])
  expect(picture.find('[data-yaml="spec.containers[0].livenessProbe"]').text()).toContain('3 failures → restart')
  await picture.find('[data-yaml="spec.initContainers[0]"]').trigger('click')
  expect(picture.find('[data-yaml="spec.initContainers[0].command"]').text()).toContain('<b>migrate</b>')
  picture.unmount()
})
