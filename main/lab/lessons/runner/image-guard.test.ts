import { expect, test } from 'vitest'
import { newImagePrefix, type NewImage } from '../../../api/contracts/new-image.ts'
import { imageGuard } from './image-guard.ts'

const steps = [{ text: 'nginx does not start.', verify: 'has_ready deployment/web 1' }]
const web = { namespace: 'a', pod: 'web-1', objects: ['Deployment/web'], servesStart: true, startPaths: ['nginx'] }
const graded = (fields: Partial<NewImage>) => newImagePrefix + JSON.stringify({ ...web, ...fields })

test('only an exercise refuses Run as a placeholder for the image of its start', () => {
  const chosen = graded({ image: 'nginx:1.277', path: 'nginx', chosen: true, isSameApplication: true })
  const helpers = { machine: '', path: '/opt/orrery/outcomes.sh', content: new Uint8Array() }
  expect(imageGuard(chosen, { steps, assets: [helpers] })?.found).toContain('nginx:1.277')
  expect(imageGuard(chosen, { steps, assets: [] })).toBeUndefined()
})

test('the name of the start’s application does not ask for another publisher’s image', () => {
  const other = graded({ image: 'other/nginx', path: 'other/nginx' })
  expect(imageGuard(other, { steps, assets: [] })?.found).toContain('other/nginx')
})
