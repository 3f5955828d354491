import { expect, test } from 'vitest'
import { manualText } from './manual.ts'

test('a search gives whole sections, and the titles that open others', async () => {
  const text = await manualText('conect an assistant')
  expect(text).toContain('--allow-assistant')
  const title = text.split('\n').at(-1)!.slice('- '.length)
  expect((await manualText(title)).split('\n')[0]).toBe(`# ${title}`)
  expect(await manualText('zzyzx')).not.toContain('#')
})
