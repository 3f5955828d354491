/** The items that are there. */
export const present = <T>(...items: (T | undefined | null | false)[]): T[] => items.filter((item): item is T => !!item)
