import { expect, test } from 'vitest'
import { drill } from './drill.ts'

test("a drill's debrief has the sections of both repairs, by step", () => {
  const sections = ['Solution', 'Diagnosis', 'Common mistake', 'Documentation']
  expect(drill(1).finish?.text.match(/^## .*/gm)).toEqual(
    [1, 2].flatMap((step) => sections.map((section) => `## Step ${step}: ${section}`)),
  )
})
