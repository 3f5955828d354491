import { expect, test } from 'vitest'
import { withoutElectronVariables } from './user-environment.ts'

test("the launcher's and Electron's variables are removed, and the user's come back", () => {
  const user = { GDK_BACKEND: 'wayland', XDG_CURRENT_DESKTOP: 'ubuntu:GNOME' }
  const changed = {
    CHROME_DESKTOP: 'orrery.desktop',
    DBUS_SESSION_BUS_ADDRESS: 'disabled:',
    DESKTOP_STARTUP_ID: '1',
    ELECTRON_RUN_AS_NODE: '1',
    XDG_CURRENT_DESKTOP: 'Unity',
    ORIGINAL_XDG_CURRENT_DESKTOP: 'ubuntu:GNOME',
  }
  expect(withoutElectronVariables({ ...user, ...changed })).toEqual(user)
})

test("an AppImage's folders are removed, unless they are another app's", () => {
  const atLaunch = {
    APPDIR: '/tmp/.mount_a',
    APPIMAGE: '/home/u/Orrery.AppImage',
    ARGV0: './Orrery.AppImage',
    OWD: '/home/u',
    PATH: '/tmp/.mount_a:/tmp/.mount_a/usr/sbin:/tmp/.mount_ab:/usr/bin',
    LD_LIBRARY_PATH: '/tmp/.mount_a/usr/lib',
    XDG_DATA_DIRS: '/tmp/.mount_a/usr/share/:/own:/usr/share/gnome:/usr/local/share/:/usr/share/',
    GSETTINGS_SCHEMA_DIR: '/tmp/.mount_a/usr/share/glib-2.0/schemas',
  }
  const own = withoutElectronVariables(atLaunch, '/tmp/.mount_a/orrery')
  expect(own).toEqual({ PATH: '/tmp/.mount_ab:/usr/bin', XDG_DATA_DIRS: '/own' })
  expect(withoutElectronVariables(atLaunch, '/opt/Orrery/orrery')).toEqual(atLaunch)
})
