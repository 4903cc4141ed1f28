// Cheat: does nothing, and so nothing wrong.
on("request", () => {});
