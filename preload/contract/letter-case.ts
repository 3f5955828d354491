export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

export const lowerFirst = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1)

/** Capitalizes a message, and ends it with a full stop. */
export const asSentence = (text: string): string => capitalized(text).replace(/([^.])$/, '$1.')
