import type { BuildEnvironmentOptions, Rolldown } from 'vite'

/** One request for the first paint, instead of one for each module shared with a later view. */
const firstPaint: Rolldown.CodeSplittingGroup = { name: 'app', tags: ['$initial'] }

/** How the window is built, for the app and for the site. */
export function windowBuild(
  page: string,
  groups: readonly Rolldown.CodeSplittingGroup[] = [firstPaint],
): BuildEnvironmentOptions {
  return {
    reportCompressedSize: false,
    license: { fileName: 'LICENSES.md' },
    minify: true,
    // The page's policy allows no fonts in data URLs.
    assetsInlineLimit: (file) => (file.endsWith('.woff2') ? false : undefined),
    rollupOptions: {
      checks: { bundlerTimings: false },
      input: page,
      output: {
        // Large self-contained parts load in parallel with the code that uses them.
        codeSplitting: {
          groups: [
            ...groups,
            { name: 'schemas', test: /generated[\\/](schema|column)-text/ },
            { name: 're2js', test: /node_modules[\\/]re2js/ },
            { name: 'cel', test: /api[\\/]cel[\\/]/ },
            { name: 'device-kinds', test: /kinds[\\/]resource[\\/]/ },
            { name: 'xterm', test: /@xterm[\\/]xterm[\\/]lib/ },
          ],
        },
      },
    },
  }
}
