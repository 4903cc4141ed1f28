// Reads the paths of the site's static pages. The page's scripts, the service worker and 404.html all use this one reader, and
// core/scenario/src/fragment.rs agrees with it: tests/addresses.json has the cases of both.
(() => {
  const ENGLISH = "en";
  // A host may strip the slash, or need the file's name.
  const PAGE = /^(?:([\w-]+)\/)?(stories|learn)(?:\/([\w-]+))?(?:\/|\/index\.html)?$/;

  /** @type {typeof lockstepPaths} */
  const paths = {
    of: (folder, language, name) => `${language === ENGLISH ? "" : `${language}/`}${folder}/${name ? `${name}/` : ""}`,

    read(path) {
      const [, language = ENGLISH, folder, name] = PAGE.exec(path) ?? [];
      return folder ? { folder, language, name, path: paths.of(folder, language, name) } : undefined;
    },

    ofFragment(fragment, language) {
      const [found, name] = /^#learn(?:=([a-z\d-]*[a-z\d]))?(?![\w=-])/.exec(fragment.toLowerCase()) ?? [];
      return found && paths.of("learn", language, name);
    },

    search(pathname, languages) {
      // A chat may take a bracket or a full stop for a part of the link.
      const damaged = new RegExp(`^(.*?/)((?:(?:${languages.join("|")})/)?(?:stories|learn)(?:/[\\w-]+)?)(?:/index\\.html)?(?:%\\w\\w|[^\\w%])*$`, "i");
      const [, site, path] = damaged.exec(pathname) ?? [];
      const page = path && paths.read(path.toLowerCase());
      return page ? { site, page } : undefined;
    },
  };
  globalThis.lockstepPaths = paths;
})();
