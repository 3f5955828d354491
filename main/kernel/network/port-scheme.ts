/** Guesses the scheme that a link to a pod's port needs. */
export const schemeOfPort = (port: number): string => ([443, 8443].includes(port) ? 'https' : 'http')
