import { execFileSync } from 'node:child_process'
import { copyFileSync, mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import manifest from '../../../package.json'
import { root } from '../support/lab-process.ts'
import { hasWine, installation, Wine } from './wine.ts'

const bin = `${installation}\\bin`
const keys = {
  CurrentUser: 'HKCU\\Environment',
  all: 'HKLM\\SYSTEM\\CurrentControlSet\\Control\\Session Manager\\Environment',
}

/** Calls our macros as electron-builder's script does. That script needs downloads, and 32-bit Wine. */
const script = (output: string, mode: string): string => `Target amd64-unicode
  OutFile "${output}"
  SilentInstall silent
  Var installMode
  !include "${join(root, 'resources/installers/nsis/path.nsh')}"
  Section
    StrCpy $INSTDIR "${installation}"
    StrCpy $installMode ${mode}
    !insertmacro customInstall
    WriteUninstaller "$INSTDIR\\uninstall.exe"
  SectionEnd
  Section Uninstall
    StrCpy $installMode ${mode}
    !insertmacro customUnInstall
  SectionEnd`

describe.runIf(hasWine)("the Windows installer's parts, under Wine", { timeout: 180_000 }, () => {
  let wine: Wine
  const run = (...command: string[]) => wine.start(command).exited

  async function readPath(key: string): Promise<string | undefined> {
    // An export keeps its accents, as the bytes of UTF-16.
    await run('reg', 'export', key, 'D:\\key.reg', '/y')
    const bytes = /"Path"=hex\(2\):([^"]*)/i.exec(readFileSync(wine.hostPath('D:\\key.reg'), 'utf16le'))?.[1]
    return bytes && Buffer.from(bytes.replace(/\W/g, ''), 'hex').toString('utf16le').replace(/\0$/, '')
  }

  beforeAll(async () => {
    wine = new Wine()
    await wine.install()
    for (const mode of Object.keys(keys)) {
      const input = script(wine.hostPath(`D:\\${mode}.exe`), mode)
      execFileSync('makensis', ['-WX', '-INPUTCHARSET', 'UTF8', '-'], {
        input,
        env: { ...process.env, LC_ALL: 'C.UTF-8' },
      })
    }
  }, 300_000)
  afterAll(() => wine?.remove())

  test('a new terminal has the command, with its exit code', async () => {
    mkdirSync(wine.hostPath(bin))
    copyFileSync(join(root, 'resources/installers/nsis/orrery.cmd'), wine.hostPath(`${bin}\\orrery.cmd`))
    await run('D:\\CurrentUser.exe')
    const orrery = (word: string) => run('cmd', '/c', `orrery ${word}`)
    expect(await orrery('version')).toMatchObject({ code: 0, stdout: `orrery ${manifest.version}\n` })
    expect(await orrery('clod')).toMatchObject({ code: 2 })
  })

  const long = 'C:\\long;'.repeat(1100)
  test.each([
    ['a missing PATH', 'CurrentUser', undefined, bin],
    ["the user's PATH", 'CurrentUser', '%USERPROFILE%\\a;C:\\b', `%USERPROFILE%\\a;C:\\b;${bin}`],
    ["the machine's PATH", 'all', 'C:\\windows\\system32;', `C:\\windows\\system32;;${bin}`],
    ['a PATH too long for NSIS, which stays as it is', 'CurrentUser', long, long],
  ] as const)('installing twice and uninstalling, with %s', async (_, mode, before, installed) => {
    const key = keys[mode]
    if (before === undefined) await run('reg', 'delete', key, '/v', 'Path', '/f')
    else await run('reg', 'add', key, '/v', 'Path', '/t', 'REG_EXPAND_SZ', '/d', before, '/f')
    await run(`D:\\${mode}.exe`)
    await run(`D:\\${mode}.exe`)
    expect(await readPath(key)).toBe(installed)
    wine.write('D:\\uninstall.cmd', `@"%FOLDER%\\uninstall.exe" /S _?=%FOLDER%\r\n`)
    await wine.start(['cmd', '/c', 'D:\\uninstall.cmd'], { env: { FOLDER: installation } }).exited
    expect(await readPath(key)).toBe(before ?? '')
  })
})
