import { expect, test } from 'vitest'
import { splitLaneName } from './lane-name.ts'

test.each([
  [
    ['storefront rev 1 (nginx:1.27)', 'storefront rev 2 (nginx:1.28)'],
    ['rev 1 ', 'rev 2 '],
  ],
  [
    ['storefront-7d9f8-abcde', 'storefront-7d9f8-fghij', 'storefront-55c4b-abcde'],
    ['7d9f8-abcde', '7d9f8-fghij', '55c4b-'],
  ],
  [
    ['shop-blue rev 1 (nginx)', 'shop-green rev 1 (nginx)'],
    ['blue ', 'green '],
  ],
  [
    ['web rev 1 (nginx)', 'api rev 1 (nginx)'],
    ['', ''],
  ],
])('%j keep %j when shortened', (names, kept) => {
  const parts = names.map((name) => splitLaneName(name, names))
  expect(parts.map(([, distinct]) => distinct)).toEqual(kept)
  expect(parts.map((each) => each.join(''))).toEqual(names)
})
