declare module 'semver' {
  const semver: {
    satisfies(version: string, range: string, loose: true): boolean
    valid(version: string, loose: true): string | null
    validRange(range: string, loose: true): string | null
    compare(one: string, other: string, loose: true): number
    subset(inner: string, outer: string, loose: true): boolean
  }
  export default semver
}
