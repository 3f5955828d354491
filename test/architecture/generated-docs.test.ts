import { expect, test } from 'vitest'
import { generatedPages, textOf } from '../docs/pages.ts'

for (const page of generatedPages)
  test(`${page.path} is up to date (if not, run "npm run docs")`, async () => {
    await expect(await textOf(page)).toMatchFileSnapshot(`../../${page.path}`)
  })
