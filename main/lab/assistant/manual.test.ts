import { expect, test } from 'vitest'
import { manualText } from './manual.ts'

test('a search gives whole sections, and the titles that open others', () => {
  const text = manualText('conect an assistant')
  expect(text).toContain('--allow-assistant')
  const title = text.split('\n').at(-1)!.slice('- '.length)
  expect(manualText(title).split('\n')[0]).toBe(`# ${title}`)
  expect(manualText('zzyzx')).not.toContain('#')
})
