/** A browser's own cryptography is asynchronous, so the portable arithmetic stays in use. */
export function useNativeCrypto(): void {}
