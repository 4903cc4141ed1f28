//go:build go1.24

// This file converts arguments and replies to JSON, so that the page can show them. It keeps the
// rules of gob, on which solutions rely and which encoding/json lacks: tags mean nothing, an empty
// slice arrives as nil, a zero field is not written into the reply, and a value in an interface keeps
// its type. A value without a plain form travels as {"gob": base64}.

package labrpc

import (
	"bytes"
	"encoding/base64"
	"encoding/gob"
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
)

// Quote returns a text as JSON.
func Quote(text string) string {
	if isPlain(text) {
		return `"` + text + `"`
	}
	quoted, _ := json.Marshal(text)
	return string(quoted)
}

// isPlain tells whether a text stands in JSON as it is.
func isPlain(text string) bool {
	for _, letter := range []byte(text) {
		if letter < ' ' || letter > '~' || letter == '"' || letter == '\\' {
			return false
		}
	}
	return true
}

// Integer returns a decoded number, or 0 for any other value.
func Integer(decoded any) int64 {
	number, _ := decoded.(json.Number)
	integer, _ := number.Int64()
	return integer
}

var (
	exportedFields = map[reflect.Type][]reflect.StructField{}
	// hiddenFields holds the indexes of a struct's other fields, until one of them has been reported.
	hiddenFields = map[reflect.Type][]int{}
)

// fieldsOf lists the exported fields of a struct. Any other type has none.
func fieldsOf(kind reflect.Type) []reflect.StructField {
	fields, isKnown := exportedFields[kind]
	if !isKnown && kind.Kind() == reflect.Struct {
		for index := range kind.NumField() {
			if field := kind.Field(index); field.IsExported() {
				fields = append(fields, field)
			} else {
				hiddenFields[kind] = append(hiddenFields[kind], index)
			}
		}
		exportedFields[kind] = fields
	}
	return fields
}

// encodeBody returns the members of a message's object, each followed by a comma.
func encodeBody(value reflect.Value) string {
	for value.Kind() == reflect.Pointer {
		value = value.Elem()
	}
	if value.Kind() == reflect.Struct {
		return string(appendFields(nil, value))
	}
	return `"value":` + string(appendValue(nil, value)) + ","
}

// describeRequest returns members with a request's numbers and the lengths of its slices. They stand in
// the reply only for its reader, because a late reply's meaning depends on them.
func describeRequest(args reflect.Value) string {
	members, args := "", reflect.Indirect(args)
	if !args.IsValid() {
		return ""
	}
	for _, field := range fieldsOf(args.Type()) {
		if value := args.Field(field.Index[0]); value.CanInt() {
			members += `"args.` + field.Name + `":` + strconv.FormatInt(value.Int(), 10) + ","
		} else if value.Kind() == reflect.Slice {
			members += `"args.` + field.Name + `.len":` + strconv.Itoa(value.Len()) + ","
		}
	}
	return members
}

// reportDropped names the fields whose values are lost, because their names begin with a small letter.
func reportDropped(value reflect.Value) {
	kind := value.Type()
	if hidden := hiddenFields[kind]; len(hidden) > 0 {
		hiddenFields[kind] = slices.DeleteFunc(hidden, func(index int) bool {
			isLost := !value.Field(index).IsZero()
			if isLost {
				State("dropped", Quote(kind.Name()+"."+kind.Field(index).Name))
			}
			return isLost
		})
	}
}

func appendFields(text []byte, value reflect.Value) []byte {
	fields := fieldsOf(value.Type())
	reportDropped(value)
	for _, field := range fields {
		text = append(append(append(text, '"'), field.Name...), '"', ':')
		text = append(appendValue(text, value.Field(field.Index[0])), ',')
	}
	return text
}

func appendValue(text []byte, value reflect.Value) []byte {
	switch kind := value.Kind(); {
	case kind == reflect.Invalid, kind == reflect.Chan, kind == reflect.Func,
		kind == reflect.Interface && value.IsNil():
		return append(text, "null"...)
	case kind == reflect.Bool:
		return strconv.AppendBool(text, value.Bool())
	case value.CanInt():
		return strconv.AppendInt(text, value.Int(), 10)
	case value.CanUint():
		return strconv.AppendUint(text, value.Uint(), 10)
	case kind == reflect.String && isPlain(value.String()):
		return append(text, Quote(value.String())...)
	case kind == reflect.Pointer:
		return appendValue(text, value.Elem())
	case kind == reflect.Interface:
		if inner, isText := value.Interface().(string); isText && isPlain(inner) {
			return append(text, Quote(inner)...)
		}
	case kind == reflect.Slice:
		text = append(text, '[')
		for index := range value.Len() {
			text = append(appendValue(text, value.Index(index)), ',')
		}
		return append(bytes.TrimSuffix(text, []byte(",")), ']')
	case len(fieldsOf(value.Type())) > 0:
		text = appendFields(append(text, '{'), value)
		return append(text[:len(text)-1], '}')
	}
	if value.Kind() == reflect.Struct && !value.Type().Implements(reflect.TypeFor[gob.GobEncoder]()) {
		reportDropped(value)
	}
	// Only through a pointer does gob see that a value is an interface.
	pointer := reflect.New(value.Type())
	pointer.Elem().Set(value)
	var encoded bytes.Buffer
	must(gob.NewEncoder(&encoded).EncodeValue(pointer))
	text = base64.StdEncoding.AppendEncode(append(text, `{"gob":"`...), encoded.Bytes())
	return append(text, `"}`...)
}

// decodeBody stores a message in the value that target points to.
func decodeBody(body Body, target reflect.Value) {
	if value, isWrapped := body["value"]; isWrapped {
		decode(value, target)
	} else {
		decode(body, target)
	}
}

func decode(decoded any, target reflect.Value) {
	if decoded == nil {
		return
	}
	for target.Kind() == reflect.Pointer {
		if target.IsNil() {
			target.Set(reflect.New(target.Type().Elem()))
		}
		target = target.Elem()
	}
	switch decoded := decoded.(type) {
	case bool:
		target.SetBool(decoded || target.Bool())
	case json.Number:
		if decoded == "0" {
			return
		} else if target.CanInt() {
			target.SetInt(Integer(decoded))
		} else {
			number, _ := strconv.ParseUint(string(decoded), 10, 64)
			target.SetUint(number)
		}
	case string:
		if decoded != "" || target.Kind() == reflect.Interface {
			target.Set(reflect.ValueOf(decoded).Convert(target.Type()))
		}
	case []any:
		if len(decoded) > 0 {
			target.Set(reflect.MakeSlice(target.Type(), len(decoded), len(decoded)))
		}
		for index, item := range decoded {
			decode(item, target.Index(index))
		}
	case Body:
		if text, isGob := decoded["gob"].(string); isGob {
			encoded, _ := base64.StdEncoding.DecodeString(text)
			must(gob.NewDecoder(bytes.NewReader(encoded)).DecodeValue(target.Addr()))
			return
		}
		for _, field := range fieldsOf(target.Type()) {
			decode(decoded[field.Name], target.Field(field.Index[0]))
		}
	}
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
