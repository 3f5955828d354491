export type Memo<T> = (owner: object, inputs: readonly unknown[], compute: () => T, key?: string) => T

/** Keeps a value for each owner and key, for as long as the owner lives and the inputs are identical. */
export function memo<T>(): Memo<T> {
  const owners = new WeakMap<object, Map<string, { readonly inputs: readonly unknown[]; readonly value: T }>>()
  return (owner, inputs, compute, key = '') => {
    let entries = owners.get(owner)
    if (!entries) owners.set(owner, (entries = new Map()))
    const known = entries.get(key)
    if (known?.inputs.length === inputs.length && known.inputs.every((each, index) => each === inputs[index]))
      return known.value
    const value = compute()
    entries.set(key, { inputs, value })
    return value
  }
}

/** Keeps a result for as long as its argument lives, such as one version of an object. */
export function perObject<O extends object, T>(compute: (object: O) => T): (object: O) => T {
  const values = new WeakMap<O, T>()
  return (object) => {
    if (!values.has(object)) values.set(object, compute(object))
    return values.get(object) as T
  }
}
