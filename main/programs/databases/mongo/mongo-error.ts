/** A failed command, with MongoDB's error code and code name. */
export class MongoError extends Error {
  readonly code: number
  readonly codeName: string
  constructor(code: number, codeName: string, message: string) {
    super(message)
    this.code = code
    this.codeName = codeName
  }
}

export const badValue = (message: string): MongoError => new MongoError(2, 'BadValue', message)

/** Refuses a feature that MongoDB has. The server gives the note. */
export class MissingFeature extends MongoError {
  readonly feature: string
  constructor(feature: string) {
    super(115, 'CommandNotSupported', feature)
    this.feature = feature
  }
}
