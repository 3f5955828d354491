import { requireReady } from './guards.ts'

type CheckHandler = (contents: object, permission: string) => boolean
type RequestHandler = (contents: object, permission: string, answer: (granted: boolean) => void) => void

// Without handlers, Electron grants everything.
let check: CheckHandler = () => true
let request: RequestHandler = (_contents, _permission, answer) => answer(true)

let proxies = 'DIRECT'

/** Sets the system's proxies for every URL, as the result of a PAC script. */
export function setSystemProxy(result: string): void {
  proxies = result
}

export const session = {
  get defaultSession() {
    requireReady('Session')
    return {
      setPermissionCheckHandler: (handler: CheckHandler): void => void (check = handler),
      setPermissionRequestHandler: (handler: RequestHandler): void => void (request = handler),
      resolveProxy: async (url: string): Promise<string> => (URL.canParse(url) ? proxies : ''),
    }
  },
}

/** Most web APIs check a permission, and request it if the check fails. */
export async function isPermitted(contents: object, permission: string): Promise<boolean> {
  return check(contents, permission) || new Promise<boolean>((resolve) => request(contents, permission, resolve))
}

/** The permissions that the app grants to the window, under Playwright's names. */
export async function grantedPermissions(contents: object): Promise<string[]> {
  return [
    ...((await isPermitted(contents, 'clipboard-read')) ? ['clipboard-read'] : []),
    ...((await isPermitted(contents, 'clipboard-sanitized-write')) ? ['clipboard-write'] : []),
  ]
}
