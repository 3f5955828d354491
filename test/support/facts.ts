/** Ways to assert facts that survive a rewording. */

/** Chooses by a code of the product. One that the table lacks fails the test, so a new code cannot go unchecked. */
export function byCode<Code extends string, Value>(code: Code, table: Readonly<Record<Code, Value>>): Value {
  if (!Object.hasOwn(table, code)) throw new Error(`The test does not know the code “${code}”.`)
  return table[code]
}

/** Matches a line that has these names and figures in this order, each whole, whatever words join them. */
export function naming(...facts: readonly (string | number | bigint)[]): RegExp {
  if (facts.length === 0 || facts.includes('')) throw new Error('naming() needs names, or it would match any line.')
  const whole = (fact: string | number | bigint): string =>
    `(?<![\\w-])${String(fact).replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')}(?![\\w-])`
  return new RegExp(facts.map(whole).join('.*'))
}
