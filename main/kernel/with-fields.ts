/**
 * `{ ...object, ...fields }` for hot paths. On Node 20, a spread that adds a field gives every copy a hidden class of
 * its own, which slows all its readers. Not for objects whose keys come from users: `__proto__` would set the prototype.
 */
export function withFields<T extends object, U extends object>(object: T, fields: U): T & U {
  return Object.assign({}, object, fields)
}
