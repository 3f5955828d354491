import { resolve } from 'node:path'
import vue from '@vitejs/plugin-vue'
import { defineConfig } from 'electron-vite'
import { cachedChunks } from './main/loader/plugin.ts'
import { windowBuild } from './main/loader/window-build.ts'

const at = (path: string): string => resolve(import.meta.dirname, path)

/** The timing report appears whenever the machine is busy, and names only the build tools' own plugins. */
const checks = { bundlerTimings: false }

/** One main bundle serves Electron's Node and plain Node 20: `index` is the Electron shell, `orrery` the Node shell and
 *  the command line, `worker` the thread in which the cluster lives. */
export default defineConfig({
  main: {
    plugins: [cachedChunks()],
    // The bundled `ws` does without its optional native add-ons.
    define: { 'process.env.WS_NO_BUFFER_UTIL': 'true', 'process.env.WS_NO_UTF_8_VALIDATE': 'true' },
    // node-fetch's fallback for Node without a URL class. It loads the deprecated `punycode`, which prints a warning.
    resolve: { alias: { 'whatwg-url': 'node:url' } },
    build: {
      target: 'node20',
      outDir: 'out/main',
      license: { fileName: 'LICENSES.md' },
      minify: false,
      rollupOptions: {
        checks,
        input: {
          index: at('main/desktop/index.ts'),
          orrery: at('main/server/orrery.ts'),
          'exercise-maker': at('main/lab/exercises/maker-entry.ts'),
          'file-reader': at('main/lab/files/reader-entry.ts'),
          library: at('main/lab/library.ts'),
          loader: at('main/loader/loader.ts'),
          rehearsal: at('main/experiments/rehearsal/run/worker.node.ts'),
          'rehearsal-process': at('main/experiments/rehearsal/run/process.node.ts'),
          worker: at('main/cluster-thread/worker.node.ts'),
        },
        output: {
          format: 'cjs',
          entryFileNames: 'chunks/[name].cjs',
          chunkFileNames: 'chunks/[name]-[hash].cjs',
          // `main/loader/plain-exports.ts` tells a constant from a variable by its keyword.
          topLevelVar: false,
          // ASCII source needs no decoding and half the memory. Names and lines stay, for stack traces.
          comments: false,
          minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
        },
      },
    },
  },
  preload: {
    build: {
      target: 'node20',
      outDir: 'out/preload',
      externalizeDeps: false,
      rollupOptions: {
        input: { index: at('preload/index.ts') },
        output: { format: 'cjs', entryFileNames: '[name].cjs' },
      },
    },
  },
  renderer: {
    root: at('renderer'),
    plugins: [vue()],
    build: {
      outDir: at('out/renderer'),
      target: 'chrome130',
      ...windowBuild(at('renderer/index.html')),
    },
  },
})
