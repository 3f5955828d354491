// Chooses one of index.html's messages if the page's modules cannot run. It is ES5, so that any browser parses it.
;(function (root) {
  function report(obstacle) {
    if (!root.hasAttribute('data-obstacle')) root.setAttribute('data-obstacle', obstacle)
  }
  function has(owner, member) {
    return window[owner] && window[owner][member]
  }

  // In order, these arrived in Chrome 120, Firefox 128 and Safari 17.4, which the build targets.
  if (!has('URL', 'canParse') || !has('CSS', 'registerProperty') || !has('Promise', 'withResolvers')) report('old')
  if (window.location.protocol === 'file:') report('file')
  if (window.matchMedia('(prefers-color-scheme: light)').matches) root.setAttribute('data-theme', 'light')
  window.addEventListener(
    'error',
    function (event) {
      // A browser extension's script may fail too.
      if (event.target.type === 'module' && event.target.src.indexOf(window.location.origin) === 0) report('missing')
    },
    true
  )
})(window.document.documentElement)
