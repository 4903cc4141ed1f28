//! Error messages for scenario files: what is wrong, where, and what was expected. Only the web
//! worker reads files, so the page loads without these texts.

use lockstep_core::encoding::NotText;
use lockstep_core::scenario::{Kind, Position, Problem, Syntax, Wrong};

use crate::words::{Language, choose, say};

impl Language {
    /// What is wrong with a file, and where in it.
    #[must_use]
    pub fn file_problem(self, problem: &Problem) -> String {
        let Problem { place, wrong, position, instead } = problem;
        let wrong = match wrong {
            Wrong::NotText(wrong) => self.not_text(*wrong),
            Wrong::NotJson(syntax) => self.syntax(*syntax).to_owned(),
            Wrong::UnknownField => {
                choose!(self, "unknown field", "field ini tidak dikenal").to_owned()
            }
            Wrong::NotA(kind) => {
                let kind = self.kind(*kind);
                // Translators: {kind} is a noun phrase, such as "a whole number".
                say!(self, "must be {kind}", "harus berupa {kind}")
            }
            other => self.wrong(other),
        };
        let wrong = self.suggesting(&wrong, instead);
        let problem = if place == "file" { wrong } else { self.with_label(place, &wrong) };
        match position {
            Some(Position { line, column }) => say!(
                self,
                "line {line}, column {column}: {problem}",
                "baris {line}, kolom {column}: {problem}"
            ),
            None => problem,
        }
    }

    fn not_text(self, wrong: NotText) -> String {
        match wrong {
            NotText::Utf8 { line } => say!(
                self,
                "line {line} is not UTF-8; save the file as UTF-8",
                "baris {line} bukan UTF-8; simpan berkasnya sebagai UTF-8",
            ),
            NotText::Utf16 => choose!(
                self,
                "the file is not valid UTF-16; save it as UTF-8",
                "berkas ini bukan UTF-16 yang valid; simpan sebagai UTF-8",
            )
            .to_owned(),
        }
    }

    const fn syntax(self, syntax: Syntax) -> &'static str {
        match syntax {
            Syntax::Empty => choose!(
                self,
                "the file is empty; a scenario begins with {",
                "berkas ini kosong; skenario dimulai dengan {",
            ),
            Syntax::OpenObject => {
                choose!(self, "this { has no closing }", "{ ini tidak ditutup dengan }")
            }
            Syntax::OpenList => {
                choose!(self, "this [ has no closing ]", "[ ini tidak ditutup dengan ]")
            }
            Syntax::OpenText => choose!(
                self,
                "this string has no closing quote on its line",
                "string ini tidak ditutup dengan tanda kutip di barisnya",
            ),
            Syntax::OpenComment => {
                choose!(self, "this /* has no closing */", "/* ini tidak ditutup dengan */")
            }
            Syntax::Comma => choose!(self, "a comma is missing here", "kurang tanda koma di sini"),
            Syntax::Colon => choose!(
                self,
                "a field name must be followed by a colon and a value",
                "nama field harus diikuti titik dua dan nilainya",
            ),
            Syntax::Value => choose!(self, "a value is missing here", "nilainya belum diisi"),
            Syntax::Unquoted => choose!(
                self,
                "a string must be in quotes, such as \"raft\"",
                "string harus diapit tanda kutip, seperti \"raft\"",
            ),
            Syntax::Capital => choose!(
                self,
                "true, false and null must be lowercase",
                "true, false, dan null harus ditulis dengan huruf kecil",
            ),
            Syntax::CurlyQuote => choose!(
                self,
                "quotes must be straight: \" or '",
                "tanda kutip harus lurus: \" atau '",
            ),
            Syntax::Escape => choose!(
                self,
                "invalid escape in a string; write \\\\ for a backslash",
                "escape dalam string tidak valid; tulis \\\\ untuk garis miring terbalik",
            ),
            Syntax::Number => choose!(
                self,
                "invalid number; write it like 5, 0.05 or 1e3",
                "bilangan tidak valid; tulis seperti 5, 0.05, atau 1e3",
            ),
            Syntax::TooDeep => {
                choose!(self, "brackets are nested too deeply", "kurung bersarang terlalu dalam")
            }
            Syntax::More => choose!(
                self,
                "unexpected text after the scenario; a file holds only one",
                "ada teks sesudah akhir skenario; satu berkas hanya berisi satu skenario",
            ),
            Syntax::Unexpected => {
                choose!(self, "unexpected text here", "ada teks tak terduga di sini")
            }
        }
    }

    const fn kind(self, kind: Kind) -> &'static str {
        match kind {
            Kind::Object => choose!(self, "an object { … }", "objek { … }"),
            Kind::List => choose!(self, "a list [ … ]", "daftar [ … ]"),
            Kind::Text => choose!(self, "a string", "string"),
            Kind::Number => choose!(self, "a whole number", "bilangan bulat"),
            Kind::Boolean => choose!(self, "true or false", "true atau false"),
            Kind::Version => {
                choose!(self, "1, the format version", "1, yaitu versi formatnya")
            }
            Kind::Milliseconds => choose!(
                self,
                "a whole number of milliseconds, such as 500 or “500ms”",
                "bilangan bulat dalam milidetik, seperti 500 atau “500ms”",
            ),
            Kind::Clock => choose!(
                self,
                "either rate, such as 1.5, or jump, such as “-20ms”",
                "rate, seperti 1.5, atau jump, seperti “-20ms”",
            ),
            Kind::Probability => {
                choose!(self, "a probability from 0 to 1", "peluang dari 0 sampai 1")
            }
            Kind::Time => choose!(
                self,
                "a time with its unit, such as “150ms” or “1.2s”",
                "waktu dengan satuannya, seperti “150ms” atau “1.2s”",
            ),
            Kind::Moment => choose!(
                self,
                "a time with its unit, such as “1.2s”, or “1.2s+3” (after three steps at that \
                 time)",
                "waktu dengan satuannya, seperti “1.2s”, atau “1.2s+3” (sesudah tiga langkah pada \
                 waktu itu)",
            ),
            Kind::TimeRange => choose!(
                self,
                "two times such as [“5ms”, “15ms”]",
                "dua waktu seperti [“5ms”, “15ms”]",
            ),
            Kind::Node => {
                choose!(self, "the name of a node, such as “n1”", "nama node, misalnya “n1”")
            }
            Kind::Message => choose!(
                self,
                "the name of a message, such as “n1>n3#17”",
                "nama pesan, misalnya “n1>n3#17”",
            ),
            Kind::Link => {
                choose!(self, "two nodes such as [“n1”, “n3”]", "dua node seperti [“n1”, “n3”]")
            }
            Kind::Place => choose!(
                self,
                "a place such as “jakarta”, or a name of at most 24 letters from a to z, digits, - \
                 and _",
                "tempat seperti “jakarta”, atau nama dengan paling banyak 24 huruf a sampai z, \
                 angka, - dan _",
            ),
            Kind::Sides => choose!(
                self,
                "two lists of nodes such as [[“n2”], [“n3”, “c1”]]",
                "dua daftar node seperti [[“n2”], [“n3”, “c1”]]",
            ),
            Kind::Choice => choose!(self, "exactly one action", "tepat satu tindakan"),
            Kind::Operation => choose!(
                self,
                "one of put, get, append, cas, with its arguments",
                "salah satu dari put, get, append, cas, beserta argumennya",
            ),
            Kind::Factor => choose!(self, "a factor such as 1.5", "faktor seperti 1.5"),
            Kind::Digest => {
                choose!(self, "sixteen hexadecimal digits", "enam belas digit heksadesimal")
            }
            Kind::Date => {
                choose!(self, "a date such as “2020-11-02”", "tanggal seperti “2020-11-02”")
            }
            Kind::WebPage => choose!(
                self,
                "a web address, such as “https://example.org/report”",
                "alamat web, seperti “https://example.org/report”",
            ),
            Kind::Order => choose!(self, "one of run, stop", "salah satu dari run, stop"),
            Kind::Task => choose!(
                self,
                "one of put, leave, join, add, remove",
                "salah satu dari put, leave, join, add, remove",
            ),
            Kind::Access => choose!(
                self,
                "one of read, write, cas, own, evict, flush, invalidate",
                "salah satu dari read, write, cas, own, evict, flush, invalidate",
            ),
            Kind::Line => choose!(self, "a cache line such as “x”", "baris cache seperti “x”"),
            Kind::Address => choose!(
                self,
                "a word such as “x”, or “x.1” for the second word of line x",
                "word seperti “x”, atau “x.1” untuk word kedua di baris x",
            ),
        }
    }
}
