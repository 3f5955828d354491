import vue from 'eslint-plugin-vue'
import tseslint from 'typescript-eslint'
import vueParser from 'vue-eslint-parser'

/** Scripts that predate linting. Add nothing here. */
const unlinted = [
  'main/api/generate/documentation.mjs',
  'main/api/generate/generate.mjs',
  'main/desktop/start.mjs',
  'main/programs/databases/mongo/mongosh.mjs',
  'main/server/orrery.mjs',
  'test/bench/api.mjs',
  'test/bench/exec.mjs',
  'test/bench/in-process.mjs',
  'test/bench/lab.mjs',
  'test/bench/run.mjs',
  'test/bench/scheduler.mjs',
  'test/bench/webernetes.mjs',
  'test/parity/tools/command-lines.mjs',
  'test/parity/tools/record.mjs',
  'test/run.mjs',
  'main/programs/databases/postgres/engine.cjs',
]

const moduleLevel = ':matches(Program, Program > ExportNamedDeclaration) > VariableDeclaration'
const predicateName = '/^(is|are|has|can)[A-Z]/'
const predicate = `:matches(${[
  'CallExpression[callee.property.name=/^(filter|some|every|find|findLast|findIndex|findLastIndex)$/] > :function',
  `FunctionDeclaration[id.name=${predicateName}]`,
  `VariableDeclarator[id.name=${predicateName}] > :function`,
].join(', ')})`
const mutation = ':matches(AssignmentExpression, UpdateExpression, CallExpression[callee.property.name=/^(add|set|delete|clear|push|pop|shift|unshift|splice)$/])'
/** ESLint has no types here, so it knows a union by the name of its field. */
const unionField = '/^(type|tone|mark|weight|stage|origin|phase|side|effect|outcome|target)$/'
const isUnion = (path) => `:matches([${path}.name=${unionField}], [${path}.property.name=${unionField}], [${path}.expression.property.name=${unionField}])`

/** What a story says must follow from named rules and their order alone. */
const plainCode = {
  'no-nested-ternary': 'error',
  'no-restricted-syntax': [
    'error',
    {
      selector: `${moduleLevel}[kind!='const'], ${moduleLevel} > VariableDeclarator > :matches(NewExpression[callee.name=/^(Weak)?(Map|Set)$/][arguments.length=0], ArrayExpression[elements.length=0]).init`,
      message: 'Keep no mutable state in a module. Pass it as an argument, or cache with objects/memo.ts.',
    },
    { selector: `${predicate} ${mutation}`, message: 'A predicate must not change anything. Use a loop.' },
    {
      selector: `CallExpression[callee.property.name=/^(test|exec)$/]${isUnion('arguments.0')}, CallExpression[callee.property.name='match']${isUnion('callee.object')}`,
      message: 'Compare a union with its members, which the compiler checks. Do not match it with a regular expression.',
    },
  ],
}

/** The files that may read a sentence's marks: they handle text as such, mask it, or print it with Markdown's marks. */
const readersOfMarks = [
  'main/text/**',
  'preload/contract/letter-case.ts',
  'main/api/machinery/masking/text-mask.ts',
  'main/experiments/assistant/{mask,stories}.ts',
  'main/explain/story/share/markdown.ts',
  'main/lab/assistant/{answers,lesson-text}.ts',
  'main/lab/bisect/listed.ts',
  'main/lab/problems/text.ts',
  'main/node-commands/clients/request-trace.ts',
]
const withoutMarks = {
  group: ['**/marked-text.ts'],
  importNames: ['withMarks'],
  message: 'Pass a sentence on as Prose, and draw it with CauseText or unmarked().',
}

/** The rules that need types are in .oxlintrc.json, since the native compiler runs them much faster. */
export default tseslint.config(
  { ignores: ['out/**', 'node_modules/**', 'main/api/generated/**', 'dist/**', 'test-results/**', ...unlinted, 'eslint.config.js', 'main/kernel/host.d.ts'] },
  ...tseslint.configs.recommended,
  ...vue.configs['flat/recommended'].map((config) => ({ files: ['renderer/**'], ...config })),
  {
    files: ['**/*.vue'],
    languageOptions: { parser: vueParser, parserOptions: { parser: tseslint.parser, extraFileExtensions: ['.vue'] } },
    rules: {
      'no-undef': 'off',
      'vue/no-undef-components': 'error',
      'vue/no-undef-directives': 'error',
      // plain-text-plugin.mjs cannot check a bare `:title`.
      'vue/v-bind-style': ['error', 'shorthand', { sameNameShorthand: 'never' }],
    },
  },
  {
    rules: {
      '@typescript-eslint/no-non-null-assertion': 'off',
      '@typescript-eslint/no-explicit-any': 'error',
      '@typescript-eslint/no-empty-function': 'off',
      '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_' }],
      '@typescript-eslint/consistent-type-imports': 'error',
      eqeqeq: ['error', 'always', { null: 'ignore' }],
      'no-console': 'error',
      'vue/max-attributes-per-line': 'off',
      'vue/singleline-html-element-content-newline': 'off',
      'vue/html-self-closing': 'off',
      'vue/html-indent': 'off',
      'vue/html-closing-bracket-newline': 'off',
      'vue/first-attribute-linebreak': 'off',
      'vue/multiline-html-element-content-newline': 'off',
      'vue/attributes-order': 'off',
      'vue/require-default-prop': 'off',
      'vue/multi-word-component-names': 'off',
    },
  },
  { files: ['main/explain/story/{words,outcome,storyboard}/**/*.ts'], ignores: ['**/*.test.ts'], rules: plainCode },
  { ignores: readersOfMarks, rules: { 'no-restricted-imports': ['error', { patterns: [withoutMarks] }] } },
  { files: ['**/*.cjs'], rules: { '@typescript-eslint/no-require-imports': 'off' } },
  // The example shop's services are plain Node programs, which log to their container's output.
  { files: ['resources/example/**/*.js'], rules: { '@typescript-eslint/no-require-imports': 'off', 'no-console': 'off' } },
  { files: ['test/**', 'main/cli/**', 'main/server/**', 'main/desktop/**', '**/*bench*.test.ts', '**/testing/**'], rules: { 'no-console': 'off' } },
)
