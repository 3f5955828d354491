import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { has } from '../../support/host.ts'
import { root, run } from '../support/lab-process.ts'
import { connectMcp, mcpServer, sampleCalls } from '../support/mcp-client.ts'
import { isolated } from '../real-clusters/connect-window.ts'

test.runIf(has('posix', 'tar'))(
  'npm pack builds unbuilt sources without warnings, and the package runs a lab',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-pack-'))
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
    const source = join(folder, 'source')
    const ignored = ['.git', 'node_modules', 'out', 'dist', 'main/api/generated'].map((name) => join(root, name))
    cpSync(root, source, { recursive: true, filter: (path) => !ignored.includes(path) })
    symlinkSync(join(root, 'node_modules'), join(source, 'node_modules'))
    const env = { ...process.env, NODE_ENV: undefined, NO_COLOR: '1', ORRERY_HOME: folder }
    const pack = spawnSync('npm', ['pack', '--silent'], { cwd: source, env, encoding: 'utf8' })
    expect(pack.status, pack.stderr).toBe(0)
    expect(pack.stderr).not.toMatch(/\(!\)|\[[A-Z_]{8,}\]|warn/)
    execFileSync('tar', ['xzf', join(source, pack.stdout.trim())], { cwd: folder })

    // The package can resolve only its declared dependencies.
    const manifest = JSON.parse(readFileSync(join(folder, 'package/package.json'), 'utf8')) as {
      version: string
      dependencies: object
      bin: { orrery: string }
    }
    for (const name of Object.keys(manifest.dependencies)) {
      const link = join(folder, 'node_modules', name)
      mkdirSync(dirname(link), { recursive: true })
      symlinkSync(join(root, 'node_modules', name), link)
    }
    expect(readdirSync(join(folder, 'package'))).toEqual(expect.arrayContaining(['CHANGELOG.md', 'LICENSE', 'NOTICE']))
    expect(readFileSync(join(folder, 'package/CHANGELOG.md'), 'utf8')).toContain(`\n## ${manifest.version}\n`)
    expect(existsSync(join(folder, 'package/out/renderer/index.html'))).toBe(true)
    expect(readdirSync(join(folder, 'package/out/renderer/assets')).join()).toMatch(
      /Manual-.*pages-.*scheduler-[\w-]+\.png/,
    )
    const orrery = join(folder, 'package', manifest.bin.orrery)
    const serve = [orrery, 'serve', '--headless', '--spec', 'single', '--allow-assistant']
    const lab = spawn(process.execPath, serve, { env, stdio: ['ignore', 'pipe', 'inherit'] })
    const exited = once(lab, 'exit')
    onTestFinished(async () => {
      lab.kill()
      await exited
    })
    const { kubeconfig } = JSON.parse(String(await once(lab.stdout, 'data'))) as { kubeconfig: string }
    const nodes = await run(process.execPath, [orrery, 'kubectl', 'get', 'nodes', '-o', 'name'], {
      KUBECONFIG: kubeconfig,
    })
    expect(nodes.stdout).toBe('node/controlplane\n')

    const mcp = await connectMcp(mcpServer(folder, orrery))
    onTestFinished(() => mcp.client.close())
    for (const [tool, input] of Object.entries(sampleCalls)) {
      if (tool === 'show' || tool === 'suggest_command') await expect(mcp.call(tool, input)).rejects.toThrow('window')
      else expect(await mcp.call(tool, input)).not.toBe('')
    }

    const flags = ['--kubeconfig', kubeconfig, '--context', 'kubernetes-admin@kubernetes', '--no-open']
    const viewer = spawn(process.execPath, [orrery, 'connect', ...flags], {
      env: { ...env, ...isolated(folder) },
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    const viewerExited = once(viewer, 'exit')
    const greeting = String(await Promise.race([once(viewer.stdout, 'data'), viewerExited]))
    viewer.kill()
    await viewerExited
    expect(greeting).toMatch(/^Connected to .*read-only/)

    const sample = join(folder, 'package/resources/lessons/tasks/rehearse/assets/web.yaml')
    const rehearse = [orrery, 'rehearse', sample, '--scenario=delete-pod', '--seeds=1', '--no-fixes']
    expect(await run(process.execPath, rehearse, { ORRERY_HOME: folder })).toMatchObject({ code: 1, stderr: '' })

    symlinkSync(join(folder, 'package'), join(folder, 'node_modules/orrery'))
    mkdirSync(join(folder, 'node_modules/@kubernetes'))
    symlinkSync(join(root, 'node_modules/client-node-1'), join(folder, 'node_modules/@kubernetes/client-node'))
    const example = /```js\n(.*?)```/s.exec(readFileSync(join(root, 'docs/testing.md'), 'utf8'))![1]
    const invalidCalls = `for (const call of [() => lab.advance('soon'), () => lab.advance(1), () => startLab({ node: 1 })])
    await call().catch((error) => console.log(error.message))`
    writeFileSync(join(folder, 'example.mjs'), example + invalidCalls)
    expect(await run(process.execPath, [join(folder, 'example.mjs')], { ORRERY_HOME: folder })).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^succeeded: 1\n.*not "soon"\nthe lab has stopped\nunknown option "node"/),
    })
  },
  400_000,
)

test.runIf(existsSync(join(root, '.git')))('a checkout with core.autocrlf keeps LF in shell scripts', () => {
  const args = ['-c', 'core.autocrlf=true', 'cat-file', '--filters', 'HEAD:resources/bin/kubectl']
  expect(execFileSync('git', args, { cwd: root, encoding: 'utf8' })).toMatch(/^#!\/bin\/sh\n[^\r]+$/)
})
