let atLaunch: NodeJS.ProcessEnv | undefined

/** Called before Electron is ready. Chromium and GTK then set variables for themselves, such as GDK_BACKEND. */
export function rememberUserEnvironment(): void {
  atLaunch = withoutElectronVariables(process.env)
}

/** The variables for the user's own programs. */
export function userEnvironment(): NodeJS.ProcessEnv {
  return atLaunch ?? process.env
}

/** Undoes what Electron has changed before the app's first line runs. */
export function withoutElectronVariables(variables: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const { CHROME_DESKTOP: _desktop, ORIGINAL_XDG_CURRENT_DESKTOP: original, ...rest } = variables
  if (original !== undefined) rest.XDG_CURRENT_DESKTOP = original
  if (rest.DBUS_SESSION_BUS_ADDRESS === 'disabled:') delete rest.DBUS_SESSION_BUS_ADDRESS
  return rest
}
